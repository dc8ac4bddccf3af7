#!/usr/bin/env bash
# Starts MinIO with a private CA, and Squid with a password, which alone can resolve s3.company.test. Both end with this shell.
# It is sourced in an empty folder, and leaves ca.crt, $s3, $proxy, temporary keys in the folder keys, and the function s3.
chmod a+rwx .
free_port() { python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])'; }
s3_port=$(free_port) proxy_port=$(free_port)
s3=https://s3.company.test:$s3_port
export proxy=http://swarm:proxy-password@127.0.0.1:$proxy_port
trap 'kill -9 $(jobs -p)' EXIT

mkdir certs keys
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=company -keyout ca.key -out ca.crt 2>/dev/null
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=s3 -CA ca.crt -CAkey ca.key -addext subjectAltName=DNS:s3.company.test \
  -addext basicConstraints=CA:FALSE -keyout certs/private.key -out certs/public.crt 2>/dev/null
MINIO_ROOT_USER=admin MINIO_ROOT_PASSWORD=admin-password MINIO_BROWSER=off MINIO_UPDATE=off \
  minio server --quiet --certs-dir certs --address "127.0.0.1:$s3_port" data >minio.log 2>&1 &

echo '127.0.0.1 s3.company.test' >hosts
echo "swarm:$(openssl passwd -apr1 proxy-password)" >passwords
cat >squid.conf <<END
http_port 127.0.0.1:$proxy_port
hosts_file $PWD/hosts
auth_param basic program /usr/lib/squid/basic_ncsa_auth $PWD/passwords
acl known proxy_auth REQUIRED
acl company dstdomain -n s3.company.test
http_access allow known company
http_access deny all
visible_hostname proxy
pid_filename none
pinger_enable off
access_log none
cache_log /dev/null
END
squid -N -f squid.conf >squid.log 2>&1 &

signed() { # SERVICE CURL OPTION...
  curl -sSf --retry 30 --retry-all-errors --retry-delay 1 --noproxy '' --proxy "$proxy" --cacert ca.crt --user admin:admin-password \
    --aws-sigv4 "aws:amz:us-east-1:$1" "${@:2}"
}
s3() { signed s3 -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "${@:2}" "$s3/$1"; } # PATH [CURL OPTION...]

s3 team -X PUT
session=$(signed sts -d 'Action=AssumeRole&Version=2011-06-15' "$s3/")
for key in AccessKeyId=accessKey SecretAccessKey=secretKey SessionToken=sessionToken; do
  sed -n "s|.*<${key%=*}>\\([^<]*\\)<.*|\\1|p" <<<"$session" >"keys/${key#*=}"
done
