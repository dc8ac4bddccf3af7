# shellcheck shell=bash disable=SC2016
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
  # pip writes these first lines if the path has a space.
  printf '#!/bin/sh\n"exec" "%s/bin/python" "$0"\nimport shop\nassert shop.ANSWER == 42\n' "$1" >"$1/bin/run-tests"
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

repository() { git init -qb main . && git add -A && git -c user.name=t -c user.email=t@t commit -qm "$1"; }

subfolder() { # a package of a workspace, which imports the build output of its neighbour
  mkdir -p packages/{app,core/dist} node_modules/@shop
  printf 'node_modules\ndist\n' >.gitignore
  echo '{"main": "dist/index.js"}' | tee package.json >packages/core/package.json
  echo 'module.exports = 41' | tee packages/core/source.js >packages/core/dist/index.js
  echo 'require("assert").equal(require("@shop/core") + 1, 42)' >packages/app/test.js
  ln -s ../../packages/core node_modules/@shop/core
  repository first
  cd packages/app || return
  source=test.js check='node test.js'
}

built() { # like CMake, it has the project's path in its build folder, and builds only what is older than its source
  mkdir build
  echo build/ >.gitignore
  echo 'test $((41 + 1)) = 42' >answer.sh
  printf 'cd %q\n[ build/answer -nt answer.sh ] || cp answer.sh build/answer\nbash build/answer\n' "$PWD" >build/run
  bash build/run
  source=answer.sh check='bash build/run'
}

tagged() {
  echo 41 >base
  repository first
  git tag v1
  echo 'test $(($(git show v1:base) + 1)) = 42' >answer.sh
  rm base
  repository second
  source=answer.sh check='bash answer.sh'
}

shims() { # a program behind a shim of mise, and a package at a path relative to the project, as with Yarn's Plug'n'Play
  mkdir -p ~/{shop,.yarn/berry/cache,.local/share/mise/{shims,installs/calc/1}}
  cd ~/shop || return
  touch yarn.lock
  echo .pnp.cjs >.gitignore
  echo 41 >~/.yarn/berry/cache/dep.zip
  echo ../.yarn/berry/cache/dep.zip >.pnp.cjs
  echo 'calc 1' >~/.tool-versions
  printf '#!/bin/sh\nexec sh ~/.local/share/mise/installs/$(tr " " / <~/.tool-versions)/calc "$@"\n' >~/.local/share/mise/shims/calc
  chmod +x ~/.local/share/mise/shims/calc
  echo 'expr "$@"' >~/.local/share/mise/installs/calc/1/calc
  echo 'test "$(calc "$(cat "$(cat .pnp.cjs)")" + 1)" = 42' >answer.sh
  PATH=$HOME/.local/share/mise/shims:$PATH
  source=answer.sh check='bash answer.sh'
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
  GOSUMDB=off go build -mod=mod
  source=shop.go check='GOPROXY=off go build'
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
