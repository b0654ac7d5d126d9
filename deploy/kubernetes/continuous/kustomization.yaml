# A cluster with continuous backups, and their encrypted copy in an object store. Change ../application to your folder. The copy needs the secret "rclone"
# of docs/offsite.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../application, follower.yaml]
# That of your folder.
namespace: shop
images: [{ name: rclone, newName: rclone/rclone, newTag: "1" }]
configMapGenerator: [{ name: copy-backups, files: [copy-backups] }]
# The follower has the image, the nodes and the certificate of the nightly job.
replacements:
  - source: { kind: CronJob, name: backup, fieldPath: spec.jobTemplate.spec.template.spec.containers.0.image }
    targets: [{ select: { name: follower }, fieldPaths: [spec.template.spec.containers.0.image] }]
  - source: { kind: CronJob, name: backup, fieldPath: spec.jobTemplate.spec.template.spec.containers.0.env }
    targets: [{ select: { name: follower }, fieldPaths: [spec.template.spec.containers.0.env] }]
  - source: { kind: CronJob, name: backup, fieldPath: "spec.jobTemplate.spec.template.spec.volumes.[name=certificates]" }
    targets: [{ select: { name: follower }, fieldPaths: ["spec.template.spec.volumes.[name=certificates]"] }]
