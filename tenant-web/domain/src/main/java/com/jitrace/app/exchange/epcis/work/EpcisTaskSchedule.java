package com.jitrace.app.exchange.epcis.work;

import com.jitrace.app.organisation.upkeep.ScheduledTask;

/** Says when some {@link EpcisTask}s next have work in the open database. */
public interface EpcisTaskSchedule {
    /** Returns milliseconds since 1970, or {@link ScheduledTask#NEVER}. */
    long nextDueAt();
}
