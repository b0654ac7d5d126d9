#!/usr/bin/env python3
"""Checks the contents and dependencies of the packages that .ci/packages has made."""
import argparse
import json
import re
import sys
from pathlib import Path
from zipfile import ZipFile

LIBRARIES = """Abstractions AspNetCore Aspire.Hosting ClusterClient Dashboard DistributedLock Feeds.PostgreSql GrainState Journaling Log
    Operations Protocol Runtime Scheduling Server Storage.RocksDb Streaming Testing TestingHost""".split()
TOOLS = ["Node", "Tool"]
# The libraries of RocksDB for each platform. Alpine gets the packages for Linux.
ROCKSDB = {"linux-x64": 3, "linux-arm64": 2, "osx-arm64": 1, "win-x64": 1, "any": 8}

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("folder", type=Path)
parser.add_argument("version")
given = parser.parse_args()
faults = []


def expect(condition, fault):
    if not condition:
        faults.append(fault)


def preview():
    """The preview of a release candidate must precede the preview of its release."""
    number, _, suffix = given.version.partition("-")
    return f"{number}-pre.{suffix}" if suffix and not re.match(r"dev\b", suffix) else f"{given.version}-preview"


def file(name, extension="nupkg"):
    return given.folder / f"Actors.{name}.{preview() if name == 'Journaling' else given.version}.{extension}"


def read(package, name):
    return next((package.read(path) for path in package.namelist() if Path(path).name == name), b"")


def check_library(name, package):
    """Our packages need exactly this version of each other, and an Orleans below the next major version. Actors.Journaling pins its alpha."""
    for other, versions in re.findall(r'<dependency id="([^"]*)" version="([^"]*)"', read(package, f"Actors.{name}.nuspec").decode()):
        if other.startswith("Actors."):
            expect(versions == f"[{given.version}]", f"Actors.{name} needs {other} {versions}.")
        elif other.startswith("Microsoft.Orleans."):
            pinned = name == "Journaling" and other.endswith(".Journaling")
            major = int(re.search(r"\d+", versions)[0])
            wanted = r"\[[^,]*\]" if pinned else rf"\[[^,]*, {major + 1}\.0\.0-0\)"
            expect(re.fullmatch(wanted, versions), f"Actors.{name} needs {other} {versions}.")
    bundled = [path for path in package.namelist() if path.endswith(".dll") and Path(path).stem != f"Actors.{name}"]
    expect(not bundled, f"Actors.{name} bundles {bundled} without a licence notice.")


def check_tool(tool, platform, package):
    name = f"Actors.{tool}.{platform}"
    libraries = sum(bool(re.search(r"rocksdb[^/]*\.(so|dylib|dll)$", path)) for path in package.namelist())
    expect(libraries == ROCKSDB[platform], f"{name} has {libraries} of its {ROCKSDB[platform]} libraries of RocksDB.")
    for assembly in f"Actors.{tool}.dll", "Actors.Runtime.dll", "Orleans.Core.dll":
        # The signature of ReadyToRun's header.
        precompiled = b"RTR\0" in read(package, assembly)
        expect(precompiled == (platform != "any"), f"{assembly} of {name} is {'' if precompiled else 'not '}precompiled.")
    expect(read(package, "LICENSE"), f"{name} has no LICENSE.")
    notices = read(package, "THIRD-PARTY-NOTICES.txt").decode().splitlines()
    manifest = json.loads(read(package, f"Actors.{tool}.deps.json"))
    for library, parts in manifest["targets"][manifest["runtimeTarget"]["name"]].items():
        if manifest["libraries"][library]["type"] == "package" and parts.keys() - {"dependencies"}:
            expect(f"For {library.split('/')[0]}" in notices, f"{name} bundles {library} without a licence notice.")


def check_symbols(name):
    assemblies = {path.removesuffix(".dll") for path in ZipFile(file(name)).namelist() if re.search(r"/Actors\.[^/]*\.dll$", path)}
    symbols = {path.removesuffix(".pdb") for path in ZipFile(file(name, "snupkg")).namelist() if path.endswith(".pdb")}
    expect(assemblies and symbols == assemblies, f"The symbols and assemblies of Actors.{name} differ in {sorted(symbols ^ assemblies)}.")


with_code = LIBRARIES + [f"{tool}.{platform}" for tool in TOOLS for platform in ROCKSDB]
shipped = {file(name) for name in with_code + TOOLS} | {file(name, "snupkg") for name in with_code}
made = set(given.folder.glob("*nupkg"))
if made != shipped:
    sys.exit(f"Missing: {sorted(each.name for each in shipped - made)}. Not shipped: {sorted(each.name for each in made - shipped)}.")
for name in with_code:
    check_symbols(name)
for name in LIBRARIES:
    check_library(name, ZipFile(file(name)))
for tool in TOOLS:
    named = re.findall(r' Id="([^"]*)"', read(ZipFile(file(tool)), "DotnetToolSettings.xml").decode())
    expect(set(named) == {f"Actors.{tool}.{platform}" for platform in ROCKSDB}, f"Actors.{tool} refers to {named}.")
    for platform in ROCKSDB:
        check_tool(tool, platform, ZipFile(file(f"{tool}.{platform}")))
sys.exit("\n".join(faults) or None)
