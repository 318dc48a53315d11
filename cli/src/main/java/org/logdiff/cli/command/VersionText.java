package org.logdiff.cli.command;

import picocli.CommandLine.IVersionProvider;

/** What {@code --version} shows. */
public final class VersionText implements IVersionProvider {
  @Override
  public String[] getVersion() {
    return new String[] {Build.current().toString()};
  }
}
