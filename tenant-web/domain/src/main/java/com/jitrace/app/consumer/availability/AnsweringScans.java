package com.jitrace.app.consumer.availability;

import com.jitrace.app.consumer.scananalysis.Visit;
import com.jitrace.app.consumer.verification.ProvableVerdict;
import com.jitrace.app.consumer.verification.State;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.Verifying;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Gives consumers and owners their verdicts, also while the database fails and after a restore. */
@ApplicationScoped
public class AnsweringScans {
    private volatile List<RestoreGap> gaps = List.of();

    private final Verifying verifying;
    private final ChainVerdicts fromChain;
    private final Databases databases;

    @Inject
    AnsweringScans(Verifying verifying, ChainVerdicts fromChain, Databases databases) {
        this.verifying = verifying;
        this.fromChain = fromChain;
        this.databases = databases;
    }

    /** Call it at the start, once a restore is finished. No restore happens while a node runs. */
    public void readRestores() {
        gaps = databases.readControl(RestoreGap::newestFirst);
    }

    /** Like {@link Verifying#check}. */
    public Verdict check(Optional<String> gtin, String typed, Optional<String> region, Visit visit) {
        return completed(gtin, verifying.check(gtin, typed, region, visit));
    }

    /** Like {@link Verifying#checkToProve}. */
    public ProvableVerdict checkToProve(Optional<String> gtin, String typed, Optional<String> region, Visit visit) {
        ProvableVerdict answer = verifying.checkToProve(gtin, typed, region, visit);
        return new ProvableVerdict(completed(gtin, answer.verdict()), answer.ground(), answer.checked());
    }

    /** Like {@link Verifying#look}. An owner's act needs the whole record, so the chain does not stand in for the database. */
    public ProvableVerdict look(String code) {
        ProvableVerdict answer = verifying.look(code);
        return new ProvableVerdict(
                withRestoreNote(answer.verdict(), gap -> gap.isRecent(answer.verdict())),
                answer.ground(),
                answer.checked());
    }

    /** Like {@link Verifying#redeemTap}. */
    public String redeemTap(String typed, String data, String mac, Visit visit) {
        return verifying.redeemTap(typed, data, mac, visit);
    }

    /** For a page that the database cannot complete. The result names no item, so that its page needs no query. */
    public Verdict withoutDatabase(Verdict verdict) {
        return fromChain.of(Optional.empty(), verdict);
    }

    private Verdict completed(Optional<String> gtin, Verdict verdict) {
        return verdict.state() == State.UNAVAILABLE
                ? fromChain.of(gtin, verdict)
                : withRestoreNote(verdict, gap -> true);
    }

    private Verdict withRestoreNote(Verdict verdict, Predicate<RestoreGap> told) {
        return gaps.stream()
                .filter(told)
                .flatMap(gap -> gap.noteOn(verdict).stream())
                .findFirst()
                .map(note -> verdict.with(verdict.state(), note))
                .orElse(verdict);
    }
}
