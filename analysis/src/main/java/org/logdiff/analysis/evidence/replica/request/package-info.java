/**
 * Resolves a request into the replicas that it means ({@code RequestResolver}), and gives the
 * brokers their names ({@code BrokerNames}).
 */
package org.logdiff.analysis.evidence.replica.request;
