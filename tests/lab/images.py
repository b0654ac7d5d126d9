#!/usr/bin/env python3
"""Writes LAB/images.tar for containerd: images.py LAB [RELEASE].

The lab's own images share one layer with all programs, and differ in the link /app. The folder RELEASE replaces the server and the tool.
"""
import hashlib
import io
import json
import re
import sys
import tarfile
from pathlib import Path

LAB, RELEASE = Path(sys.argv[1]), sys.argv[2:]
SHIPPED = {"actors-node:1": "actors-node", "actors-tool:1": "actors-tool"}
IMAGES = {
    "actors-node:1": ("node", "/app/Actors.Node"),
    "actors-node:released": ("node-released", "/app/Actors.Node"),
    "actors-silo:1": ("silo", "/app/Silo"),
    "actors-tool:1": ("tool", "/app/Actors.Tool"),
    "shop:1": ("shop", "/app/Shop"),
    "shop:released": ("shop-released", "/app/Shop"),
    "rclone/rclone:1": ("", "rclone"),
    "pause:1": ("", "sleep 365d"),
}
LIBRARIES = "c m dl rt pthread resolv gcc_s stdc++ ssl crypto z".split()
ENVIRONMENT = "PATH=/bin ASPNETCORE_HTTP_PORTS=8080 DOTNET_RUNNING_IN_CONTAINER=true DOTNET_TieredPGO=0 DOTNET_EnableWriteXorExecute=0".split()
# All machines share the host's processors: recompiling and spinning only take them from the other nodes.
ENVIRONMENT += ["DOTNET_TC_CallCountThreshold=0x4000", "DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0"]


def add_file(tar, name, content):
    entry = tarfile.TarInfo(name)
    entry.size = len(content)
    tar.addfile(entry, io.BytesIO(content))


def add_blob(tar, content):
    digest = hashlib.sha256(content).hexdigest()
    add_file(tar, digest, content)
    return digest


def layer(files, links):
    content = io.BytesIO()
    with tarfile.open(fileobj=content, mode="w") as tar:
        for name, source in files.items():
            tar.add(source.resolve(), name)
        for name, target in links.items():
            entry = tarfile.TarInfo(name)
            entry.type, entry.linkname = tarfile.SYMTYPE, target
            tar.addfile(entry)
    return content.getvalue()


def shared_layer():
    debian, lib = LAB / "debian", "usr/lib/x86_64-linux-gnu"
    files = {f"{lib}/{file.name}": file for name in LIBRARIES for file in (debian / lib).glob(f"lib{name}.so.?")}
    files |= {"lib64/ld-linux-x86-64.so.2": debian / lib / "ld-linux-x86-64.so.2", "programs": LAB / "programs"}
    files |= {"bin/busybox": debian / "bin/busybox", "bin/rclone": debian / "usr/bin/rclone"}
    return layer(files, {f"bin/{name}": "busybox" for name in "sh sleep timeout cat find grep id sed sort".split()})


def own_image(archive, shared, program, command):
    layers = [shared, add_blob(archive, layer({}, {"app": f"programs/{program}"}))]
    image = {
        "os": "linux",
        "architecture": "amd64",
        "config": {"Entrypoint": command.split(), "Env": ENVIRONMENT, "User": "1654", "WorkingDir": f"/programs/{program}"},
        "rootfs": {"type": "layers", "diff_ids": [f"sha256:{digest}" for digest in layers]},
    }
    return {"Layers": layers, "Config": add_blob(archive, json.dumps(image).encode())}


def released_image(archive, file):
    with tarfile.open(file) as released:

        def blob(part):
            return released.extractfile(f"blobs/{part['digest'].replace(':', '/')}").read()

        platforms = json.loads(blob(json.load(released.extractfile("index.json"))["manifests"][0]))["manifests"]
        image = json.loads(blob(next(each for each in platforms if each["platform"]["architecture"] == "amd64")))
        return {"Layers": [add_blob(archive, blob(each)) for each in image["layers"]], "Config": add_blob(archive, blob(image["config"]))}


def chart_setting(file, key):
    with tarfile.open(LAB / "chart.tgz") as chart:
        return re.search(rf'^ *{key}: "?([^"\n]*)', chart.extractfile(f"actors/{file}").read().decode(), re.MULTILINE)[1]


registry, version = chart_setting("values.yaml", "registry"), chart_setting("Chart.yaml", "appVersion")
with tarfile.open(LAB / "images.tar", "w") as archive:
    shared, manifest = add_blob(archive, shared_layer()), []
    for tag, (program, command) in IMAGES.items():
        name = SHIPPED.get(tag)
        if name and RELEASE:
            image = released_image(archive, Path(*RELEASE, f"{name}-{version}.tar"))
        else:
            image = own_image(archive, shared, program, command)
        manifest.append(image | {"RepoTags": [tag, f"{registry}/{name}:{version}"] if name and registry else [tag]})
    add_file(archive, "manifest.json", json.dumps(manifest).encode())
