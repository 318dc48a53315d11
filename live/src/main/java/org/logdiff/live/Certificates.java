package org.logdiff.live;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;

/** The TLS certificates in a client's settings. */
final class Certificates {
  /**
   * Kafka's client takes one truststore, but Strimzi has two files while it replaces a CA's key.
   */
  static final String TRUSTED_FILES = "logdiff.truststore.files";

  private static final Pattern PEM = Pattern.compile("-+BEGIN CERTIFICATE-+([^-]+)");

  private Certificates() {}

  /**
   * Replaces the truststore by the PEM files that {@value #TRUSTED_FILES} matches, if it is set.
   */
  static void trustFiles(Map<String, Object> properties) throws IOException {
    Object pattern = properties.remove(TRUSTED_FILES);
    if (pattern == null) {
      return;
    }
    String setting = TRUSTED_FILES + "=" + pattern;
    String glob = pattern.toString().strip();
    int nameAt = glob.lastIndexOf('/') + 1;
    StringBuilder text = new StringBuilder();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(Path.of(glob.substring(0, nameAt)), glob.substring(nameAt))) {
      for (Path file : files) {
        text.append(Files.readString(file, ISO_8859_1)).append('\n');
      }
    } catch (IOException | IllegalArgumentException e) {
      throw new IOException(
          setting + " cannot be read; check the path and the permissions of the files", e);
    }
    if (!PEM.matcher(text).find()) {
      throw new IOException(setting + " matches no file with a PEM certificate");
    }
    properties.remove(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG);
    properties.remove(SslConfigs.SSL_TRUSTSTORE_PASSWORD_CONFIG);
    properties.put(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, "PEM");
    properties.put(SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG, text.toString());
  }

  /**
   * A clause that says why no certificate of the client is valid at some time. A broker answers
   * only "certificate_unknown", or closes the connection.
   */
  static Optional<String> whyInvalid(AbstractConfig config, Instant now) {
    if (!config.getString(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG).matches("(?i).*SSL")) {
      return Optional.empty();
    }
    try {
      List<Optional<String>> reasons =
          ofClient(config).stream().map(each -> whyInvalid(each, now)).toList();
      return reasons.isEmpty() || reasons.contains(Optional.empty())
          ? Optional.empty()
          : reasons.get(0);
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty(); // a plug-in reads the store, so the broker's answer is all there is
    }
  }

  private static Optional<String> whyInvalid(X509Certificate certificate, Instant now) {
    Instant from = certificate.getNotBefore().toInstant();
    Instant until = certificate.getNotAfter().toInstant();
    if (now.isAfter(until)) {
      return Optional.of("the client's certificate expired at " + until + ", so renew it");
    }
    return now.isBefore(from)
        ? Optional.of(
            "the client's certificate is not valid before " + from + ", so check the clocks")
        : Optional.empty();
  }

  /**
   * Without those of the CAs. The sources are those of {@code DefaultSslEngineFactory}, Kafka
   * 4.4.0.
   */
  private static List<X509Certificate> ofClient(AbstractConfig config)
      throws IOException, GeneralSecurityException {
    Password chain = config.getPassword(SslConfigs.SSL_KEYSTORE_CERTIFICATE_CHAIN_CONFIG);
    String location = config.getString(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG);
    String type = config.getString(SslConfigs.SSL_KEYSTORE_TYPE_CONFIG);
    if (chain != null) {
      return firstIn(chain.value());
    }
    if (location == null) {
      return List.of();
    }
    if (type.equals("PEM")) {
      return firstIn(Files.readString(Path.of(location), ISO_8859_1));
    }
    Password password = config.getPassword(SslConfigs.SSL_KEYSTORE_PASSWORD_CONFIG);
    KeyStore store = KeyStore.getInstance(type);
    try (InputStream in = Files.newInputStream(Path.of(location))) {
      store.load(in, password == null ? null : password.value().toCharArray());
    }
    List<X509Certificate> own = new ArrayList<>();
    for (String alias : Collections.list(store.aliases())) {
      if (store.isKeyEntry(alias) && store.getCertificate(alias) instanceof X509Certificate each) {
        own.add(each);
      }
    }
    return own;
  }

  private static List<X509Certificate> firstIn(String pem) throws GeneralSecurityException {
    Matcher first = PEM.matcher(pem);
    if (!first.find()) {
      return List.of();
    }
    InputStream bytes = new ByteArrayInputStream(Base64.getMimeDecoder().decode(first.group(1)));
    return List.of(
        (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(bytes));
  }
}
