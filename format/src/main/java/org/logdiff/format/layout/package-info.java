/** Lists log dirs and partition directories, and parses the names of Kafka's files. */
package org.logdiff.format.layout;
