#!/bin/sh
# Builds the pinned programs in the current directory, and two images in the format of docker save.
set -eu
for program in calls checkout endings notes odd rules store steps web; do
	cc -O1 -static -nostdlib -ffreestanding -fno-stack-protector -o $program $program.c
done
cp rules python3 # only its name matters
pwd >sealed.conf && sha256sum sealed.conf >sealed.sum
architecture=$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')
for program in steps rules; do
	tar -cf layer.tar --owner=0 --group=0 --mode=755 --mtime=@0 $program
	cat >config.json <<END
{"os": "linux", "architecture": "$architecture", "config": {"Entrypoint": ["/$program"]},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum layer.tar | cut -d ' ' -f 1)"]}}
END
	echo '[{"Config": "config.json", "Layers": ["layer.tar"]}]' >manifest.json
	tar -cf $program.tar manifest.json config.json layer.tar
done
