# The application with certificates that cert-manager's CSI driver makes in each pod, which then holds no other key. Needs an issuer "cluster" and a
# ConfigMap "trust" in the namespace. For servers, change "resources" to [../servers]. For Silo, change it to [../silo], the cluster's id in the names
# from "shop" to "actors", and --tls-ca to /trust/ca.pem.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../application]
# Without this, a pod trusts only the CA of its own certificate, and a CA with a new key splits the cluster.
components: [../trust]
# A pod renews its certificate each week. By default, it would keep one for 60 days, and the CA that came with it may expire after 30.
patches:
  - target: { kind: StatefulSet|Deployment }
    patch: |
      apiVersion: apps/v1
      kind: any
      metadata:
        name: any
      spec:
        template:
          spec:
            containers: [{ name: silo, env: [{ name: CERTIFICATE, value: own }] }]
            volumes:
              - name: certificates
                secret: null
                csi:
                  driver: csi.cert-manager.io
                  readOnly: true
                  volumeAttributes:
                    csi.cert-manager.io/issuer-name: cluster
                    csi.cert-manager.io/duration: 720h
                    csi.cert-manager.io/renew-before: 552h
                    csi.cert-manager.io/uri-sans: actors://shop/node/${POD_NAME}
                    csi.cert-manager.io/dns-names: http.${POD_NAMESPACE}.svc.cluster.local
                    csi.cert-manager.io/key-usages: digital signature,server auth,client auth
                    csi.cert-manager.io/fs-group: "1654"
                    csi.cert-manager.io/ca-file: ca.pem
                    csi.cert-manager.io/certificate-file: own.pem
                    csi.cert-manager.io/privatekey-file: own.key
  - patch: |
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: backup
      spec:
        jobTemplate:
          spec:
            template:
              spec:
                volumes:
                  - name: certificates
                    secret: null
                    csi:
                      driver: csi.cert-manager.io
                      readOnly: true
                      volumeAttributes:
                        csi.cert-manager.io/issuer-name: cluster
                        csi.cert-manager.io/duration: 720h
                        csi.cert-manager.io/renew-before: 552h
                        csi.cert-manager.io/uri-sans: actors://shop/operator/backup
                        csi.cert-manager.io/key-usages: digital signature,client auth
                        csi.cert-manager.io/fs-group: "1654"
                        csi.cert-manager.io/ca-file: ca.pem
                        csi.cert-manager.io/certificate-file: backup.pem
                        csi.cert-manager.io/privatekey-file: backup.key
