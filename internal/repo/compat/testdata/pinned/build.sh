#!/bin/sh
# Builds the pinned programs in the current directory, and steps.tar, an image in the format of docker save.
set -eu
for program in calls checkout store steps web; do
	cc -O1 -static -nostdlib -ffreestanding -fno-stack-protector -o $program $program.c
done
tar -cf layer.tar --owner=0 --group=0 --mode=755 --mtime=@0 steps
cat >config.json <<END
{"os": "linux", "architecture": "amd64", "config": {"Entrypoint": ["/steps"]},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum layer.tar | cut -d ' ' -f 1)"]}}
END
echo '[{"Config": "config.json", "Layers": ["layer.tar"]}]' >manifest.json
tar -cf steps.tar manifest.json config.json layer.tar
