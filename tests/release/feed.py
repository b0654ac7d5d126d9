#!/usr/bin/env python3
"""A stand-in for nuget.org on loopback: feed.py PORT FOLDER. It keeps pushed files in FOLDER.

It refuses a tool that arrives before the packages to which the tool refers. It also fails once for a package, and once for symbols.
"""
import io
import json
import re
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from zipfile import ZipFile

port, folder = int(sys.argv[1]), Path(sys.argv[2])
RESOURCES = {"PackagePublish/2.0.0": "nupkg", "SymbolPackagePublish/4.9.0": "snupkg", "PackageBaseAddress/3.0.0": "content/"}
failures = {("Actors.Tool.win-x64", "nupkg"), ("Actors.Server", "snupkg")}
served = set()


class Feed(BaseHTTPRequestHandler):
    def answer(self, status, body=b""):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def body(self):
        chunks = []
        while size := int(self.rfile.readline(), 16):
            chunks.append(self.rfile.read(size + 2)[:-2])
        self.rfile.readline()
        form = b"".join(chunks)
        return form[form.index(b"\r\n\r\n") + 4 : form.rindex(b"\r\n--")]

    def do_GET(self):
        if self.path == "/index.json":
            resources = [{"@type": kind, "@id": f"http://127.0.0.1:{port}/{path}"} for kind, path in RESOURCES.items()]
            self.answer(200, json.dumps({"version": "3.0.0", "resources": resources}).encode())
        else:
            self.answer(200 if self.path in served else 404)

    def do_PUT(self):
        content, kind = self.body(), self.path.strip("/")
        package = ZipFile(io.BytesIO(content))
        texts = "".join(package.read(name).decode() for name in package.namelist() if name.endswith((".nuspec", "DotnetToolSettings.xml")))
        name, version = (re.search(f"<{element}>(.*?)<", texts)[1] for element in ("id", "version"))
        file = folder / f"{name}.{version}.{kind}"
        needed = re.findall(r' Id="([^"]*)"', texts) if kind == "nupkg" else [name]
        if self.headers["X-NuGet-ApiKey"] != "rehearsal":
            return self.answer(401)
        if (name, kind) in failures or not all((folder / f"{each}.{version}.nupkg").exists() for each in needed):
            failures.discard((name, kind))
            return self.answer(400)
        if file.exists():
            return self.answer(409)
        file.write_bytes(content)
        served.add(f"/content/{name}/{version}/{name}.nuspec".lower())
        self.answer(201)


HTTPServer(("127.0.0.1", port), Feed).serve_forever()
