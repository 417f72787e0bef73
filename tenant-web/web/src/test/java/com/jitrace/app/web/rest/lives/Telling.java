package com.jitrace.app.web.rest.lives;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.rest.lives.StoryShrinker.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Tells stories with the same company-wide steps in a new company, turn by turn, and compares the answer to each step with the books. */
final class Telling {
    private static final TestApplication APPLICATION = TestApplication.running();

    /** The tills' list may be a minute behind. */
    private static final Duration CATCHING_UP = Duration.ofMinutes(2);

    /** A step of one story, or a company-wide step of all. */
    private record Sent(Step step, List<Life> lives, Errand errand) {}

    final Company company;
    final List<Life> lives;

    Telling(List<Story> stories) {
        APPLICATION.leaveOrganisations();
        company = new Company(stories.size());
        lives = IntStream.range(0, stories.size())
                .mapToObj(position -> new Life(company, stories.get(position), position))
                .toList();
        for (int turn = 1; turn <= Story.TURNS; turn++) {
            take(turn);
        }
        APPLICATION.clock().move(CATCHING_UP);
        // the test's chain makes no empty blocks, and verdicts from an old block are in doubt
        company.brand.product("Latest");
        APPLICATION.settleAndPublish();
    }

    private void take(int turn) {
        if (lives.stream().allMatch(life -> life.story.inTurn(turn).isEmpty())) {
            return;
        }
        company.begin(turn);
        for (Step step : new Story(lives.getFirst().story.calendar()).inTurn(turn)) {
            if (new PossibleSteps(lives.getFirst().books).include(step)) {
                send(List.of(new Sent(step, lives, new Errand())));
            }
        }
        List<Sent> own = new ArrayList<>();
        for (Life life : agreeing()) {
            life.story.inTurn(turn).stream()
                    .filter(step -> !step.act().isCompanyWide() && new PossibleSteps(life.books).include(step))
                    .forEach(step -> own.add(new Sent(step, List.of(life), new Errand())));
        }
        send(own);
    }

    private void send(List<Sent> steps) {
        steps.forEach(
                sent -> sent.errand().then(new StepSender(sent.lives().getFirst(), sent.step(), sent.errand())::send));
        while (steps.stream().anyMatch(sent -> sent.errand().isWaiting())) {
            steps.forEach(sent -> sent.errand().goOn());
            APPLICATION.settleAndPublish();
        }
        steps.forEach(Telling::judge);
    }

    private static void judge(Sent sent) {
        Optional<String> refusal = sent.errand().refusal();
        boolean allowed = sent.lives().stream().allMatch(life -> life.books.allows(sent.step()));
        sent.lives().stream()
                // a step that is refused because of another story's goods is no part of this one
                .filter(life -> life.disagreement.isEmpty() && life.books.allows(sent.step()) == allowed)
                .forEach(life -> life.told.add(sent.step()));
        if (sent.errand().failure().isPresent()) {
            disagree(sent, "fails: " + sent.errand().failure().orElseThrow());
        } else if (allowed != refusal.isEmpty()) {
            disagree(sent, refusal.map(why -> "was refused: " + why).orElse("was accepted"));
        } else if (allowed) {
            sent.lives().forEach(life -> life.books.enter(sent.step()));
        }
    }

    private static void disagree(Sent sent, String what) {
        Disagreement found = new Disagreement(
                sent.step().act().name(), "the step of turn " + sent.step().turn() + " " + what);
        sent.lives().forEach(life -> life.disagreement = life.disagreement.or(() -> Optional.of(found)));
    }

    private List<Life> agreeing() {
        return lives.stream().filter(life -> life.disagreement.isEmpty()).toList();
    }

    /** The stories whose steps were answered wrongly, or that are shown wrongly now, in the places with these names. */
    Map<Story, Failure> failures(Audit audit, Predicate<String> places) {
        Map<Story, Failure> found = new LinkedHashMap<>();
        for (Life life : lives) {
            life.disagreement
                    .or(() -> audit.of(life, places).findFirst())
                    .filter(disagreement -> places.test(disagreement.place()))
                    .ifPresent(disagreement -> found.put(life.story, new Failure(new Story(life.told), disagreement)));
        }
        return found;
    }
}
