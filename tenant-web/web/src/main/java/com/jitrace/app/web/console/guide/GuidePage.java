package com.jitrace.app.web.console.guide;

import com.jitrace.app.goods.firstlabel.FirstLabel;
import com.jitrace.app.goods.firstlabel.ReadingFirstLabel;
import com.jitrace.app.goods.firstlabel.ShowingFirstLabel;
import com.jitrace.app.insight.numbers.OverviewQueries;
import com.jitrace.app.web.console.label.SvgAddress;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows the next step of the guided start, and at last the label. */
@Named
@RequestScoped
public class GuidePage {
    private @Nullable FirstLabel now;
    private @Nullable List<ShowingFirstLabel.ShownLabel> labels;
    private final ReadingFirstLabel reading;
    private final ShowingFirstLabel showing;
    private final OverviewQueries overviewQueries;
    private final Shell shell;

    @Inject
    GuidePage(ReadingFirstLabel reading, ShowingFirstLabel showing, OverviewQueries overviewQueries, Shell shell) {
        this.reading = reading;
        this.showing = showing;
        this.overviewQueries = overviewQueries;
        this.shell = shell;
    }

    public FirstLabel now() {
        if (now == null) {
            now = reading.read();
        }
        return now;
    }

    /** After a step that may have been done in part. */
    void forget() {
        now = null;
    }

    public boolean isAt(String step) {
        return now().next().name().equals(step);
    }

    /** What to do about a record that was refused or waits for a signature, or "". */
    public String advice() {
        return now().lastRecord().map(row -> row.advice(shell.text())).orElse("");
    }

    /** One or none. */
    public List<ShowingFirstLabel.ShownLabel> labels() {
        if (labels == null) {
            labels = showing.show().stream().toList();
        }
        return labels;
    }

    public String picture(ShowingFirstLabel.ShownLabel label) {
        return SvgAddress.of(label.svg());
    }

    public boolean isScanned() {
        return overviewQueries.checksOf(now().ref(), 0).checks() > 0;
    }
}
