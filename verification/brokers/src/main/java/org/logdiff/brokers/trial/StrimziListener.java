package org.logdiff.brokers.trial;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.server.Server;

/**
 * A second listener on each broker, with client certificates, ACLs and Strimzi's host names. The
 * Secrets are folders with Strimzi's keys, as they are while Strimzi replaces the CA's key: only
 * {@code ca-DATE.crt} has signed the brokers' certificate.
 */
final class StrimziListener {
  static final String BOOTSTRAP_HOST = "my-cluster-kafka-bootstrap";
  static final String BROKER_HOST = "broker.my-cluster-kafka-brokers.kafka.svc";

  private static final String CERTIFICATES =
      """
      key='-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
      old=my-cluster-cluster-ca-cert/ca-2026-01-31T00-00-00Z.crt
      mkdir my-cluster-cluster-ca-cert
      openssl req -x509 $key -subj /CN=old-ca -keyout old.key -out $old
      openssl req -x509 $key -subj /CN=new-ca -keyout new.key -out my-cluster-cluster-ca-cert/ca.crt
      for user in broker logdiff logdiff-repair; do
        mkdir $user
        openssl req $key -subj /CN=$user -keyout $user/user.key -out $user.csr
        openssl x509 -req -in $user.csr -CA $old -CAkey old.key -set_serial $RANDOM \\
          -extfile <(echo "subjectAltName=DNS:$1,DNS:$2") -out $user/user.crt
      done
      openssl x509 -req -in logdiff.csr -CA $old -CAkey old.key -set_serial 1 -days 0 -out expired.crt
      cat broker/user.key broker/user.crt >broker.pem
      cp $old clients-ca.crt
      chmod -R a+rX .
      """;

  private final Cluster cluster;
  private final List<String> ports = new ArrayList<>();

  /** Before the cluster is started. */
  StrimziListener(Cluster cluster, Path secrets) throws Exception {
    this.cluster = cluster;
    Process openssl =
        new ProcessBuilder("bash", "-euc", CERTIFICATES, "bash", BOOTSTRAP_HOST, BROKER_HOST)
            .directory(Files.createDirectory(secrets).toFile())
            .inheritIO()
            .start();
    RepairTrial.expect(0, openssl.waitFor(), "the exit status of openssl");
    for (Server node : cluster.allNodes()) {
      node.settings.put("super.users", "User:ANONYMOUS");
      node.settings.put(
          "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    }
    for (Server broker : cluster.brokers()) {
      String address = Server.freeAddress();
      String port = address.substring(address.indexOf(':'));
      ports.add(port);
      String open = "PLAINTEXT://" + broker.address;
      Map<String, String> own = broker.settings;
      own.put("listeners", open + ",SSL://" + address);
      own.put("advertised.listeners", open + ",SSL://" + BROKER_HOST + port);
      own.put("listener.security.protocol.map", "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL");
      own.put("ssl.client.auth", "required");
      own.put("ssl.keystore.type", "PEM");
      own.put("ssl.keystore.location", secrets.resolve("broker.pem").toString());
      own.put("ssl.truststore.type", "PEM");
      own.put("ssl.truststore.location", secrets.resolve("clients-ca.crt").toString());
    }
  }

  String bootstrapServer() {
    return BOOTSTRAP_HOST + ports.get(0);
  }

  /** Creates the ACLs of a KafkaUser, as Strimzi's User Operator would. */
  void grant(JsonNode user) throws Exception {
    try (Admin admin = admin()) {
      admin.createAcls(aclsOf(user)).all().get();
    }
  }

  void revoke(JsonNode user, AclOperation operation) throws Exception {
    try (Admin admin = admin()) {
      admin
          .deleteAcls(
              aclsOf(user).stream()
                  .filter(each -> each.entry().operation() == operation)
                  .map(AclBinding::toFilter)
                  .toList())
          .all()
          .get();
    }
  }

  private Admin admin() {
    return Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
  }

  private static List<AclBinding> aclsOf(JsonNode user) {
    String principal = "User:CN=" + user.at("/metadata/name").asText();
    List<AclBinding> acls = new ArrayList<>();
    for (JsonNode rule : user.at("/spec/authorization/acls")) {
      ResourcePattern resource =
          new ResourcePattern(
              ResourceType.valueOf(constant(rule.at("/resource/type"))),
              rule.at("/resource/name").asText(Resource.CLUSTER_NAME),
              PatternType.LITERAL);
      for (JsonNode operation : rule.get("operations")) {
        acls.add(
            new AclBinding(
                resource,
                new AccessControlEntry(
                    principal,
                    "*",
                    AclOperation.valueOf(constant(operation)),
                    AclPermissionType.ALLOW)));
      }
    }
    return acls;
  }

  private static String constant(JsonNode camelCase) {
    return camelCase.asText().replaceAll("(?<=.)[A-Z]", "_$0").toUpperCase(Locale.ROOT);
  }
}
