apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: node
spec:
  template:
    spec:
      containers:
        - name: silo
          envFrom: [{ configMapRef: { name: cluster } }, { configMapRef: { name: nodes } }]
          env:
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: CERTIFICATE, value: $(POD) }
            - { name: Orleans__Clustering__Node, value: $(POD) }
            # Empty without zones.
            - name: Orleans__Clustering__Zone
              valueFrom: { fieldRef: { fieldPath: "metadata.annotations['topology.kubernetes.io/zone']" } }
            - { name: Orleans__Clustering__DataDirectory, value: /data }
            # All addresses of IPv4 and IPv6.
            - { name: Orleans__Clustering__ListenAddress, value: "::" }
            - { name: Orleans__Clustering__Tls__CertificateFile, value: /certificates/$(CERTIFICATE).pem }
            - { name: Orleans__Clustering__Tls__KeyFile, value: /certificates/$(CERTIFICATE).key }
