package org.logdiff.cli.watch;

import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** {@code HOST:PORT}; a port alone is on the loopback interface. */
final class ListenAddress implements ITypeConverter<InetSocketAddress> {
  private static final Pattern ADDRESS =
      Pattern.compile("(?:(\\[[^\\[\\]]+]|[^:\\[\\]]+):)?([0-9]{1,5})");
  private static final int LAST_PORT = 65_535;

  @Override
  public InetSocketAddress convert(String text) {
    Matcher parts = ADDRESS.matcher(text);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) > LAST_PORT) {
      throw new TypeConversionException(
          "'%s' is not an address such as 127.0.0.1:9404; for all interfaces, write 0.0.0.0:9404"
              .formatted(text));
    }
    InetSocketAddress address =
        new InetSocketAddress(
            parts.group(1) == null ? "127.0.0.1" : parts.group(1),
            Integer.parseInt(parts.group(2)));
    if (address.isUnresolved()) {
      throw new TypeConversionException("the host of '" + text + "' is not known");
    }
    return address;
  }
}
