package com.jitrace.app.channel.casefacts;

import java.time.LocalDate;

/** How often some items were checked on one day (UTC) at one place. */
public record DayChecks(LocalDate day, CheckPlace place, int checks) {}
