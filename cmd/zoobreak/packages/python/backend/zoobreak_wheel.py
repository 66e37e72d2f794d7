"""Builds the wheel, which has the zoobreak command beside the Python package.

pip calls build_wheel. That leaves the binary, its licenses and the version to scripts/dist.sh, which runs this file to pack them.
"""
from __future__ import annotations

import base64
import hashlib
import os
import platform
import re
import shutil
import subprocess
import sys
import tempfile
import time
import zipfile
from pathlib import Path

if sys.version_info >= (3, 11):
    import tomllib
else:
    import tomli as tomllib

PACKAGE = Path(__file__).resolve().parent.parent
ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}  # as Go names them


def build_wheel(wheel_directory: str, config_settings: dict[str, str] | None = None, metadata_directory: str | None = None) -> str:
    """Builds for this machine. The setting "binary" names a zoobreak that is packed in place of a new one."""
    clone = next((folder for folder in PACKAGE.parents if (folder / "scripts/dist.sh").is_file()), None)
    if clone is None:
        raise SystemExit(f"zoobreak: {PACKAGE} is not in a clone of zoobreak, from which the command is built")
    if shutil.which("go") is None:
        raise SystemExit("zoobreak: building the wheel needs Go on PATH; or install one that `make dist` has built elsewhere")
    with tempfile.TemporaryDirectory() as dist:
        env = {  # all of the script's variables are set, because builds use such names for other things
            "PLATFORMS": f"{sys.platform}/{ARCHITECTURES.get(platform.machine(), platform.machine())}",
            "FORMATS": "wheel",
            "VERSION": "" if git_reads(clone) else version_without_git(),
            "BINARY": (config_settings or {}).get("binary", ""),
            "HOST_ONLY": "1",
            "DIST": dist,
            "PYTHON": sys.executable,
        }
        if subprocess.run(["bash", clone / "scripts/dist.sh"], env={**os.environ, **env}).returncode != 0:
            raise SystemExit("zoobreak: scripts/dist.sh could not build the wheel")
        wheel, = Path(dist).glob("*.whl")
        shutil.copy(wheel, wheel_directory)
    return wheel.name


def git_reads(clone: Path) -> bool:
    """Git may be missing. It also refuses a clone of another owner, and a worktree without its repository."""
    if not (clone / ".git").exists() or shutil.which("git") is None:
        return False
    return subprocess.run(["git", "rev-parse", "HEAD"], cwd=clone, capture_output=True).returncode == 0


def version_without_git() -> str:
    """VERSION counts only if it has the form of zoobreak's, because it may be meant for something else."""
    given = os.environ.get("VERSION", "")
    return given if re.fullmatch(r"v\d+\.\d+\.\d+(-(dev|alpha|beta|rc)\.\d+)?", given) else "v0.0.0-dev.0"


def build_sdist(sdist_directory: str, config_settings: dict[str, str] | None = None) -> str:
    raise SystemExit("zoobreak: there is no source package, because it would be the whole clone; build a wheel")


def metadata(version: str) -> str:
    project = tomllib.loads((PACKAGE / "pyproject.toml").read_text())["project"]
    lines = ["Metadata-Version: 2.1", f"Name: {project['name']}", f"Version: {version}", f"Summary: {project['description']}"]
    lines += [f"License: {project['license']['text']}", f"Requires-Python: {project['requires-python']}"]
    lines += [f"Project-URL: {name}, {url}" for name, url in project["urls"].items()]
    lines += [f"Classifier: {classifier}" for classifier in project["classifiers"]]
    for extra, requirements in project["optional-dependencies"].items():
        lines += [f"Provides-Extra: {extra}", *(f'Requires-Dist: {requirement}; extra == "{extra}"' for requirement in requirements)]
    lines += [f"Description-Content-Type: {project['readme']['content-type']}", "", project["readme"]["text"], ""]
    return "\n".join(lines)


def pack(out: Path, version: str, platforms: list[str], binary: Path, licenses: Path) -> None:
    """The binary is a script of the wheel, so it is on PATH itself, and no Python starts before it."""
    info, script = f"zoobreak-{version}.dist-info", f"zoobreak-{version}.data/scripts/zoobreak"
    sources = sorted([*PACKAGE.glob("zoobreak/*.py"), PACKAGE / "zoobreak/py.typed"])
    files = {f"zoobreak/{file.name}": file.read_bytes() for file in sources}
    files[script] = binary.read_bytes()
    files.update({f"{info}/{file.name}": file.read_bytes() for file in [PACKAGE / "entry_points.txt", *sorted(licenses.iterdir())]})
    files[f"{info}/METADATA"] = metadata(version).encode()
    tags = "".join(f"Tag: py3-none-{name}\n" for name in platforms)
    files[f"{info}/WHEEL"] = f"Wheel-Version: 1.0\nGenerator: zoobreak_wheel\nRoot-Is-Purelib: false\n{tags}".encode()
    record = "".join(f"{name},sha256={digest(data)},{len(data)}\n" for name, data in files.items())
    files[f"{info}/RECORD"] = f"{record}{info}/RECORD,,\n".encode()

    date = max(time.gmtime(int(os.environ["SOURCE_DATE_EPOCH"]))[:6], (1980, 1, 1, 0, 0, 0))  # a zip file knows none before
    with zipfile.ZipFile(out / f"zoobreak-{version}-py3-none-{'.'.join(platforms)}.whl", "w") as wheel:
        for name, data in files.items():
            entry = zipfile.ZipInfo(name, date)
            entry.external_attr = (0o100755 if name == script else 0o100644) << 16
            wheel.writestr(entry, data, zipfile.ZIP_DEFLATED)


def digest(data: bytes) -> str:
    return base64.urlsafe_b64encode(hashlib.sha256(data).digest()).decode().rstrip("=")


if __name__ == "__main__":
    pack(Path(sys.argv[1]), sys.argv[2], sys.argv[3].split(), Path(sys.argv[4]), Path(sys.argv[5]))
