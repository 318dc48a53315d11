/**
 * Shows keys across replicas: the history of one, and those that findings affect. {@code KeySearch}
 * runs an {@code Inspection} of each replica.
 */
package org.logdiff.cli.key.history;
