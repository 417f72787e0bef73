package com.jitrace.app.channel.flow;

/**
 * Items that were last recorded in one ISO 3166-2 region and then checked in another, outside their partner's territory.
 *
 * @param from "" if the record names no region
 */
public record GoodsFlow(String from, String to, OutsideItems outside) {}
