package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.casefacts.CaseFactReader;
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
        List<CaseTimelineEntry> entries,
        CheckHistory history,
        List<CaseFactReader.WayStep> way) {
    public CaseFile {
        entries = List.copyOf(entries);
        way = List.copyOf(way);
    }

    public List<CaseTimelineEntry> entries(AlertCaseActionKind step) {
        return entries.stream().filter(entry -> entry.step() == step).toList();
    }

    public List<CaseTimelineEntry> photos() {
        return entries(AlertCaseActionKind.PHOTO);
    }

    public boolean isWaitingForAnswer() {
        return entries(AlertCaseActionKind.ASKED).size()
                > entries(AlertCaseActionKind.ANSWERED).size();
    }
}
