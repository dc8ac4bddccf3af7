#!/usr/bin/env bash
# The task of examples/deploy-infrastructure-task.yaml, for the servers of a test. The backend s3 and terraform_data are part of terraform
# itself, so it downloads no provider.
set -euo pipefail
aws configure set region us-west-2
aws s3 mb s3://state

mkdir infrastructure k8s-manifests
cat >infrastructure/main.tf <<'END'
terraform {
  backend "s3" {
    bucket                      = "state"
    key                         = "terraform.tfstate"
    region                      = "us-west-2"
    use_path_style              = true
    skip_credentials_validation = true
    skip_requesting_account_id  = true
    skip_metadata_api_check     = true
  }
}
resource "terraform_data" "bucket" {
  input = "made-by-terraform"
  provisioner "local-exec" { command = "aws s3 mb s3://${self.input}" }
}
output "bucket" { value = terraform_data.bucket.output }
END
terraform -chdir=infrastructure init -no-color
terraform -chdir=infrastructure plan -no-color -out=tfplan
terraform -chdir=infrastructure apply -no-color tfplan

cat >k8s-manifests/settings.yaml <<END
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, namespace: cloud-staging}
data: {bucket: $(terraform -chdir=infrastructure output -raw bucket)}
END
kubectl apply -f k8s-manifests/
