package com.jitrace.app.channel.flow;

/** The checks in a region or city; "" stands for those without a place. */
public record PlaceCheckTotal(String place, CheckCounts checks, OutOfTerritoryItems outside) {}
