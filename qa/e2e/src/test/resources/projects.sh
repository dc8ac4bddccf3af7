# shellcheck shell=bash
# Small projects in the shapes that package managers leave behind. Each function makes one in the current folder, with a dependency below $HOME
# or in an ignored folder. It sets $source to a file in which "+ 1" is right, and $check to the command that tests it.
export source check

python_project() { # ENVIRONMENT
  mkdir -p src/shop
  printf 'import dep\nfrom . import _version\nANSWER = dep.BASE + 1\n' >src/shop/__init__.py
  touch pyproject.toml src/shop/_version.py
  echo _version.py >.gitignore
  python3 -m venv --without-pip "$1"
  site=$(echo "$1"/lib/*/site-packages)
  echo 'BASE = 41' >"$site/dep.py"
  printf '#!%s/bin/python\nimport shop\nassert shop.ANSWER == 42\n' "$1" >"$1/bin/run-tests"
  chmod +x "$1/bin/run-tests"
  source=src/shop/__init__.py check=run-tests
}

editable() {
  python_project "$PWD/.venv"
  echo "$PWD/src" >"$site/__editable__.shop.pth"
}

installed() {
  python_project "$PWD/venv"
  cp -r src/shop "$site"
  mkdir "$site/shop-1.dist-info"
  echo "{\"url\": \"file://${PWD// /%20}\"}" >"$site/shop-1.dist-info/direct_url.json"
  echo 'shop/__init__.py,,' >"$site/shop-1.dist-info/RECORD"
}

poetry() {
  python_project "$HOME/.cache/pypoetry/virtualenvs/shop-$(printf %s "$PWD" | openssl sha256 -binary | base64 | tr +/ -_ | cut -c 1-8)-py3"
  echo "$PWD/src" >"$site/shop.pth"
}

workspace() {
  mkdir -p packages/core node_modules/{dep,@shop,.bin,.cache}
  echo '{}' | tee package.json >packages/core/package.json
  echo 'module.exports = 41' >node_modules/dep/index.js
  echo 'module.exports = require("dep") + 1' >packages/core/index.js
  echo 'require("assert").equal(require("@shop/core"), 42)' >test.js
  ln -s ../../packages/core node_modules/@shop/core
  source=packages/core/index.js check='mkdir -p node_modules/.cache/tool && node test.js'
}

maven() {
  local id='<groupId>shop</groupId><artifactId>dep</artifactId><version>1</version>' model='<modelVersion>4.0.0</modelVersion><packaging>pom</packaging>'
  mkdir -p ~/.m2/repository/shop/dep/1
  echo "<project>$model$id</project>" >~/.m2/repository/shop/dep/1/dep-1.pom
  echo "<project>$model<parent>$id</parent><artifactId>shop</artifactId><name>41 + 1</name></project>" >pom.xml
  source=pom.xml check='mvn -B -o validate | grep "Building 41 + 1"'
}

golang() {
  local versions=~/go/pkg/mod/cache/download/shop.test/dep/@v
  mkdir -p "$versions" ~/shop.test/dep@v1.0.0
  echo 'module shop.test/dep' >"$versions/v1.0.0.mod"
  echo 'package dep; const Base = 41' >~/shop.test/dep@v1.0.0/dep.go
  (cd && python3 -c 'import sys, zipfile; zipfile.ZipFile(sys.argv[1], "w").write("shop.test/dep@v1.0.0/dep.go")' "$versions/v1.0.0.zip")
  printf 'module shop\ngo 1.20\nrequire shop.test/dep v1.0.0\n' >go.mod
  echo 'package shop; import "shop.test/dep"; var Answer [42]int = [dep.Base + 1]int{}' >shop.go
  export GOPROXY=off
  go telemetry off
  source=shop.go check='GOSUMDB=off go build -mod=mod'
}

rust() { # needs $server, the URL of a server for the folder above
  mkdir -p src .cargo ../dep-1.0.0/src ../3/d ../dep/1.0.0
  printf '[package]\nname = "dep"\nversion = "1.0.0"\n' >../dep-1.0.0/Cargo.toml
  echo 'pub const BASE: usize = 41;' >../dep-1.0.0/src/lib.rs
  tar -czf ../dep/1.0.0/download -C .. dep-1.0.0
  echo "{\"dl\": \"${server:?}\"}" >../config.json
  printf '{"name": "dep", "vers": "1.0.0", "deps": [], "features": {}, "cksum": "%s"}\n' "$(sha256sum <../dep/1.0.0/download | cut -c 1-64)" >../3/d/dep
  echo "registries.own.index = 'sparse+$server/'" >.cargo/config.toml
  printf '[package]\nname = "shop"\nedition = "2021"\n[dependencies]\ndep = {version = "1", registry = "own"}\n' >Cargo.toml
  echo 'pub const ANSWER: [u8; 42] = [0; dep::BASE + 1];' >src/lib.rs
  echo Cargo.lock >.gitignore
  cargo fetch
  source=src/lib.rs check='cargo check --offline'
}
