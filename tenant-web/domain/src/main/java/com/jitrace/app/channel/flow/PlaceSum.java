package com.jitrace.app.channel.flow;

/** The checks in an ISO 3166-2 region; "" stands for those without a place. */
public record PlaceSum(String place, CheckCounts checks, OutsideItems outside) {}
