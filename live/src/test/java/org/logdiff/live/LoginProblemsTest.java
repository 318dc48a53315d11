package org.logdiff.live;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.junit.jupiter.api.Test;

/** The login fails before any connection is made. */
public class LoginProblemsTest {

  /** Fails as Strimzi's handler does when its token endpoint is down. */
  public static final class EndpointIsDown implements AuthenticateCallbackHandler {
    public EndpointIsDown() {}

    @Override
    public void configure(
        Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {}

    @Override
    public void handle(Callback[] callbacks) throws IOException {
      throw new ConnectException("Connection refused");
    }

    @Override
    public void close() {}
  }

  @Test
  void aPluginThatGetsNoTokenIsNamedWithWhatToCheck() {
    ClientSettings settings =
        new ClientSettings(
            List.of("127.0.0.1:1"),
            Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.login.callback.handler.class",
                EndpointIsDown.class.getName(),
                "sasl.jaas.config",
                OAuthBearerLoginModule.class.getName() + " required;"),
            List.of());
    String message = assertThrows(IOException.class, () -> new KafkaWire(settings)).getMessage();
    assertTrue(
        message.startsWith("the login plug-in EndpointIsDown could not get an OAuth token"),
        message);
  }

  @Test
  void credentialsInTheUrlOfTheTokenEndpointAreNotPrinted() {
    Map<String, String> settings =
        Map.of("sasl.oauthbearer.token.endpoint.url", "https://app:hunter2@127.0.0.1:1/token");
    AbstractConfig config =
        new AbstractConfig(new ConfigDef().withClientSaslSupport(), settings, false);
    for (Exception problem :
        List.of(
            new ConnectException("Connection refused"),
            new IOException("see org.apache.kafka.sasl.oauthbearer.allowed.urls"))) {
      String message =
          LoginProblems.ofTokenEndpoint(config, problem, new Secrets(settings)).orElseThrow();
      assertTrue(message.contains("https://[hidden]@127.0.0.1:1/token"), message);
      assertFalse(message.contains("hunter2"), message);
    }
  }

  @Test
  void aClassOfJavaItselfIsNotSoughtOnTheClassPath() {
    String kerberos = "No LoginModule found for com.sun.security.auth.module.Krb5LoginModule";
    assertTrue(
        LoginProblems.ofMissingClass(kerberos, module -> false)
            .contains("module jdk.security.auth"));
    assertTrue(
        LoginProblems.ofMissingClass(
                "NoClassDefFoundError: java/net/http/HttpClient", module -> false)
            .contains("module java.net.http"));
    assertTrue(
        LoginProblems.ofMissingClass("No LoginModule found for org.example.Login", module -> false)
            .contains("--class-path"));
  }
}
