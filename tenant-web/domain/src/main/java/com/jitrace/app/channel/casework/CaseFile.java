package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.casefacts.CaseFactQueries;
import com.jitrace.app.consumer.scananalysis.CheckHistory;
import java.util.List;

/**
 * An alert with what people did about it.
 *
 * @param assignee the colleague's name, or ""
 * @param entries oldest first
 * @param history of the alert's one item; {@link CheckHistory#NONE} for an alert about many
 * @param way of that item, newest first
 */
public record CaseFile(
        Alert alert,
        String assignee,
        List<CaseEntry> entries,
        CheckHistory history,
        List<CaseFactQueries.WayStep> way) {
    public CaseFile {
        entries = List.copyOf(entries);
        way = List.copyOf(way);
    }

    public List<CaseEntry> entries(CaseStep step) {
        return entries.stream().filter(entry -> entry.step() == step).toList();
    }

    public List<CaseEntry> photos() {
        return entries(CaseStep.PHOTO);
    }

    public boolean isWaitingForAnswer() {
        return entries(CaseStep.ASKED).size() > entries(CaseStep.ANSWERED).size();
    }
}
