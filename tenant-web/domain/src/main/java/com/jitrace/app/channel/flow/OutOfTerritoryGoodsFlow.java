package com.jitrace.app.channel.flow;

/**
 * Items that belong to a partner's region or city, and were checked in another one outside its territory.
 *
 * @param from "" if the record names no place
 */
public record OutOfTerritoryGoodsFlow(String from, String to, OutOfTerritoryItems outside) {}
