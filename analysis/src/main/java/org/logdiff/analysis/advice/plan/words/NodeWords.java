package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.advice.plan.Operation.Type.START;
import static org.logdiff.analysis.advice.plan.Operation.Type.WAIT_UNTIL_OBSERVER;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Words;

/** The words for what is done to a node's identity, settings and permissions. */
record NodeWords(Subject subject) {
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;
  private static final String PROPERTIES = "\"${SERVER_PROPERTIES:?}\"";
  private static final String KEEP_DIRECTORIES =
      "Do not format a log dir or delete __cluster_metadata-0 to get past Kafka's error: it may be the only copy of the metadata.";

  Advice correctProperties() {
    return subject
        .stopped(
            "Correct the properties file of "
                + subject.broker()
                + (settings().isEmpty() ? "" : ": set " + Words.and(settings())))
        .say(
            "If the file that you gave is not the one that this node starts with, repeat this run with that one after --config. Otherwise check that the right volumes are mounted, and then change the file, not the directories.")
        .say(
            settings().isEmpty()
                ? "Compare the file with the one that the node last ran with."
                : "Write paths as they are on the node's host, and addresses as the node last had them.")
        .risk(KEEP_DIRECTORIES);
  }

  Advice restoreMetaProperties() {
    boolean areOfSeveralNodes =
        subject.findings().stream()
            .anyMatch(finding -> finding.detail().files().areOfSeveralNodes());
    return subject
        .stopped(
            areOfSeveralNodes
                ? Title.of("Mount only its own disks on " + subject.broker())
                    .tail(", or else ", "Otherwise ", "restore its meta.properties")
                : Title.of("Restore meta.properties of " + subject.broker()))
        .sayIf(
            areOfSeveralNodes,
            "Its log dirs name different nodes. Look at the links and mounts with ls -l and findmnt. If one is another node's disk, change nothing on it and move no partition: mount the right disk, and skip the rest of this step.")
        .say(
            "If this is a copy, only copy the file again. Otherwise node.id and cluster.id are those of the broker's configuration and of the other brokers, and directory.id is in __cluster_metadata.")
        .build();
  }

  Advice restoreNodeId() {
    return subject
        .stopped(
            Title.of("Put " + Words.and(settings()) + " back")
                .tail(
                    " ",
                    "Do that ",
                    "in the properties file and in every meta.properties of " + subject.broker()))
        .say(
            "If this volume is mounted on the wrong host, mount it on its own node instead. A node's id cannot be changed: to move its partitions to another id, add a new broker and reassign them.")
        .risk(KEEP_DIRECTORIES);
  }

  Advice removeDirectoryId() {
    return subject
        .stopped("Remove the line directory.id from " + paths())
        .headed("Let the copied log dir get a directory id of its own")
        .say(
            "That file was copied from another log dir. The node generates a new id for the directory when it starts. Leave the other lines, and the other log dir's file, as they are.")
        .build();
  }

  Advice formatNewDisk() {
    return subject
        .stopped("Mount the disk of " + paths() + ", or format it if it is new")
        .say(
            "If the disk is only unmounted, mount it and run logdiff start again. If it is new, format it with the cluster.id from meta.properties of another log dir: kafka-storage.sh format --ignore-formatted leaves the other log dirs alone.")
        .risk(
            "Do not pass --standalone or --initial-controllers: they begin a new, empty metadata log.");
  }

  Advice restorePermissions() {
    return subject
        .stopped("Give the files in " + paths() + " back to the user that the broker runs as")
        .say(
            "If this is a copy, look at the owners of the broker's own files first. Run this as root, for each of these log dirs.",
            Command.changing("chown -R \"${BROKER_USER:?}\"", HostCommands.LOG_DIR + "/"),
            Command.changing("chmod -R u+rwX", HostCommands.LOG_DIR + "/"))
        .build();
  }

  Advice replaceVoter() {
    String formerId = settings().get(0).substring(settings().get(0).indexOf('=') + 1);
    return new AdviceBuilder(
            "Start " + subject.broker() + ", and then replace its old entry among the voters")
        .say(
            "If its old disk is only unmounted, mount that disk instead. Otherwise start the other voters first. Start this node only when they have a leader, because it can exit before that. Wait until the quorum lists it as an observer without lag.",
            TOOLS.describeQuorum())
        .asking(START, WAIT_UNTIL_OBSERVER)
        .say(
            "Remove the voter with the old directory id. With controller.quorum.auto.join.enable=true, the node does this and the next step by itself.",
            TOOLS.removeController(subject.action().broker().nodeId(), formerId))
        .say(
            "On the node's own host, add it again. If the cluster needs client settings, add them to a copy of the properties file.",
            TOOLS.addController(PROPERTIES))
        .risk(
            "Do not write the old directory.id into meta.properties: the node would vote without the records that it has acknowledged. Keep all other voters running until it is added.");
  }

  private List<String> settings() {
    return subject
        .hazards()
        .flatMap(hazard -> Stream.ofNullable(hazard.restore()))
        .flatMap(restore -> restore.identities().stream())
        .distinct()
        .toList();
  }

  private String paths() {
    return Words.and(
        subject
            .hazards()
            .map(each -> PosixShell.path(subject.copies().originalOf(each.path())))
            .distinct()
            .toList());
  }
}
