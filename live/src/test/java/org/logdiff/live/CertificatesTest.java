package org.logdiff.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificatesTest {
  @TempDir static Path folder;
  private static Path store;
  private static String pem;

  @BeforeAll
  static void createCertificate() throws Exception {
    store = folder.resolve("user.p12");
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    assertEquals(
        0,
        new ProcessBuilder(
                keytool,
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=user",
                "-storepass",
                "password",
                "-keystore",
                store.toString())
            .start()
            .waitFor());
    byte[] bytes =
        KeyStore.getInstance(store.toFile(), "password".toCharArray())
            .getCertificate("mykey")
            .getEncoded();
    pem =
        "-----BEGIN CERTIFICATE-----\n"
            + Base64.getMimeEncoder().encodeToString(bytes)
            + "\n-----END CERTIFICATE-----";
    for (String name : List.of("ca.crt", "ca-2027-01-31T00-00-00Z.crt", "user.crt")) {
      Files.writeString(folder.resolve(name), pem);
    }
  }

  @Test
  void allMatchingFilesReplaceTheTruststore() throws IOException {
    Map<String, Object> settings =
        new HashMap<>(
            Map.of(
                Certificates.TRUSTED_FILES,
                folder + "/ca*.crt",
                "ssl.truststore.location",
                "ca.crt"));
    Certificates.trustFiles(settings);
    assertEquals(
        Map.of("ssl.truststore.type", "PEM", "ssl.truststore.certificates", (pem + "\n").repeat(2)),
        settings);
  }

  @Test
  void aPatternWithoutCertificatesIsRefused() {
    for (String pattern : List.of("/*.pem", "/*.p12", "/absent/*", "/[")) {
      Map<String, Object> settings =
          new HashMap<>(Map.of(Certificates.TRUSTED_FILES, folder + pattern));
      assertTrue(
          assertThrows(IOException.class, () -> Certificates.trustFiles(settings))
              .getMessage()
              .contains(pattern));
    }
  }

  @Test
  void anInvalidCertificateIsFoundInEachKindOfKeystore() {
    for (Map<String, String> keystore :
        List.of(
            Map.of("ssl.keystore.certificate.chain", pem),
            Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", folder + "/user.crt"),
            Map.of(
                "ssl.keystore.location", store.toString(), "ssl.keystore.password", "password"))) {
      Map<String, String> settings = new HashMap<>(keystore);
      settings.put("security.protocol", "SSL");
      settings.put("bootstrap.servers", "127.0.0.1:1");
      AdminClientConfig config = new AdminClientConfig(settings);
      Instant now = Instant.now();
      Duration year = Duration.ofDays(365);
      assertEquals(Optional.empty(), Certificates.whyInvalid(config, now));
      assertTrue(
          Certificates.whyInvalid(config, now.plus(year)).orElseThrow().contains("expired at"));
      assertTrue(
          Certificates.whyInvalid(config, now.minus(year))
              .orElseThrow()
              .contains("not valid before"));
    }
  }
}
