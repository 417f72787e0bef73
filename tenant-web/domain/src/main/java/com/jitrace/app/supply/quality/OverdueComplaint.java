package com.jitrace.app.supply.quality;

import java.time.LocalDate;

/**
 * An open notice whose due date has passed, or that of one of its claims.
 *
 * @param ownerId "" if the notice has no owner
 * @param supplier the name of the one whose answer is late; "" if the notice itself is
 */
public record OverdueComplaint(String noticeId, String about, String ownerId, String supplier, LocalDate due) {}
