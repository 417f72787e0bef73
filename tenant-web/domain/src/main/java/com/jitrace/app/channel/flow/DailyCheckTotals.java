package com.jitrace.app.channel.flow;

import java.time.LocalDate;

/** The checks of a day (UTC), and the items that were first checked at a place outside their territory on it. */
public record DailyCheckTotals(LocalDate day, CheckCounts checks, OutOfTerritoryItems outside) {}
