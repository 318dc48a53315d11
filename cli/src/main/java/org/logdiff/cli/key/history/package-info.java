/** Keys across replicas: the history of one, and those that findings affect. */
package org.logdiff.cli.key.history;
