package org.logdiff.live;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;

/**
 * The usual mistakes in SASL settings, each in one sentence. Source of the messages that are
 * recognised: {@code SaslClientAuthenticator}, {@code PlainSaslServer}, {@code
 * SaslServerAuthenticator} and {@code HttpJwtRetriever}, Kafka 4.4.0.
 */
final class LoginProblems {
  private static final String KAFKA = "org.apache.kafka.common.security.";
  private static final String SCRAM_MODULE = KAFKA + "scram.ScramLoginModule";
  private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
  private static final Pattern ENABLED = Pattern.compile("enabled mechanisms are \\[(.*)]");

  private static final Map<String, List<String>> MECHANISMS_BY_MODULE =
      Map.of(
          KAFKA + "plain.PlainLoginModule",
          List.of("PLAIN"),
          SCRAM_MODULE,
          List.of("SCRAM-SHA-256", "SCRAM-SHA-512"),
          KAFKA + "oauthbearer.OAuthBearerLoginModule",
          List.of("OAUTHBEARER"));

  /** The parts of Java that logins use, and that a trimmed runtime can lack. */
  private static final Map<String, String> MODULES_BY_PACKAGE =
      Map.of(
          "com.sun.security.auth.",
          "jdk.security.auth",
          "com.sun.security.jgss.",
          "jdk.security.jgss",
          "java.net.http.",
          "java.net.http",
          "java.sql.",
          "java.sql",
          "java.beans.",
          "java.desktop");

  private LoginProblems() {}

  /**
   * What to do about a message that names a missing class. No jar can supply a class of Java
   * itself.
   */
  static String ofMissingClass(String message, Predicate<String> hasModule) {
    String dotted = message.replace('/', '.');
    return MODULES_BY_PACKAGE.entrySet().stream()
        .filter(each -> dotted.contains(each.getKey()) && !hasModule.test(each.getValue()))
        .findAny()
        .map(each ->
            "this Java runtime lacks the module "
                + each.getValue()
                + ", so use logdiff's archive without Java, with a complete Java 25 or later")
        .orElse("give the jars of a login plug-in with --class-path");
  }

  /**
   * Says so if one of Kafka's own login modules cannot serve the mechanism. The client itself would
   * only close the connection.
   */
  static Optional<String> ofSettings(AbstractConfig config) {
    Password jaas = config.getPassword(SaslConfigs.SASL_JAAS_CONFIG);
    if (jaas == null
        || !config.getString(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG).matches("(?i)SASL_.*")
        || config.getClass(SaslConfigs.SASL_CLIENT_CALLBACK_HANDLER_CLASS) != null
        || config.getClass(SaslConfigs.SASL_LOGIN_CLASS) != null) {
      return Optional.empty();
    }
    String module = jaas.value().strip().split("\\s", 2)[0];
    String mechanism = config.getString(SaslConfigs.SASL_MECHANISM);
    List<String> fitting = MECHANISMS_BY_MODULE.get(module);
    // The module for SCRAM holds a user name and a password, which is all that PLAIN needs.
    if (fitting == null
        || fitting.contains(mechanism)
        || (module.equals(SCRAM_MODULE) && mechanism.equals("PLAIN"))) {
      return Optional.empty();
    }
    return Optional.of(
        "sasl.mechanism=%s%s does not fit the %s in sasl.jaas.config; set sasl.mechanism to %s"
            .formatted(
                mechanism,
                config.originals().containsKey(SaslConfigs.SASL_MECHANISM) ? "" : " (the default)",
                module.substring(module.lastIndexOf('.') + 1),
                String.join(" or ", fitting)));
  }

  /** Why no OAuth token could be fetched; empty if the login failed for another reason. */
  static Optional<String> ofTokenEndpoint(
      AbstractConfig config, Throwable problem, Secrets secrets) {
    String url = config.getString(SaslConfigs.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL);
    StringBuilder chain = new StringBuilder();
    for (Throwable each = problem; each != null; each = each.getCause()) {
      chain.append(each).append('\n');
    }
    String said = chain.toString();
    if (url == null) {
      return ofPlugin(config, said);
    }
    if (said.contains(ALLOWED_URLS)) {
      return Optional.of(
          "Kafka's client uses an OAuth token endpoint only if that URL is allowed; set LOGDIFF_OPTS=-D"
              + ALLOWED_URLS
              + "="
              + secrets.removedFrom(url));
    }
    String endpoint = "the OAuth token endpoint " + secrets.removedFrom(url);
    if (said.matches("(?s).*(Connect|UnknownHost|NoRouteToHost|Socket(Timeout)?)Exception.*")) {
      return Optional.of(
          endpoint
              + " cannot be reached; check sasl.oauthbearer.token.endpoint.url, and whether this machine needs a proxy");
    }
    if (said.contains("SSLHandshakeException")) {
      return Optional.of(
          "the TLS handshake with "
              + endpoint
              + " failed; check that the truststore has the endpoint's certificate");
    }
    Matcher status = Pattern.compile("response code:? (\\d{3})").matcher(said);
    return status.find()
        ? Optional.of(
            endpoint
                + " answered with HTTP status "
                + status.group(1)
                + "; check that URL, the client id, the client secret and the scope")
        : Optional.empty();
  }

  /**
   * A plug-in has its own setting for the endpoint. {@code OAuthBearerLoginModule.identifyToken}
   * only logs the plug-in's IOException, and throws this message without a cause (Kafka 4.4.0).
   */
  private static Optional<String> ofPlugin(AbstractConfig config, String said) {
    Class<?> handler = config.getClass(SaslConfigs.SASL_LOGIN_CALLBACK_HANDLER_CLASS);
    return handler != null && said.contains("while retrieving token from callback handler")
        ? Optional.of(
            "the login plug-in "
                + handler.getSimpleName()
                + " could not get an OAuth token, and Kafka's client does not pass on the reason;"
                + " check that this machine can reach the token endpoint and trusts its certificate")
        : Optional.empty();
  }

  /** Why a broker refused the login, as a clause that follows the broker's name. */
  static Optional<String> ofBroker(AbstractConfig config, Throwable problem) {
    String said = String.valueOf(problem.getMessage());
    Matcher enabled = ENABLED.matcher(said);
    if (problem instanceof UnsupportedSaslMechanismException && enabled.find()) {
      return Optional.of(
          "does not accept sasl.mechanism=%s; it accepts %s"
              .formatted(config.getString(SaslConfigs.SASL_MECHANISM), enabled.group(1)));
    }
    return problem instanceof SaslAuthenticationException
            && said.matches("(?s).*(Invalid username or password|invalid credentials.* SCRAM).*")
        ? Optional.of("rejected the user name or password in sasl.jaas.config")
        : Optional.empty();
  }
}
