package com.jitrace.app.web.rest.lives;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The lives of a dozen items, as steps in the order of their turns. */
record Story(List<Step> steps) {
    static final int TURNS = 26;

    /** So few that the lots of all products and makers collide. */
    static final List<String> NUMBERS = List.of("A", "B", "C");

    /** No two of them fall into the same minute of a turn, so that one test is always the last. */
    private static final List<Integer> TEST_AGES_MINUTES = List.of(2, 24, 96, 30 * 24 * 60 + 8);

    private static final List<Party> ADDRESSEES =
            List.of(Party.BRAND, Party.WHOLESALER, Party.WHOLESALER, Party.SHOP, Party.DEALER);
    private static final int TRIES_PER_ACT = 12;
    private static final int EARLY_TURN = 5;

    /** The stories of one company, which have the same company-wide steps. */
    static List<Story> ofCompany(long seed, int count) {
        RandomGenerator random = new SplittableRandom(seed);
        List<Step> calendar = calendar(seed, random);
        return Stream.generate(() -> invented(calendar, random)).limit(count).toList();
    }

    private static List<Step> calendar(long seed, RandomGenerator random) {
        List<Integer> turns =
                new ArrayList<>(IntStream.range(TURNS * 2 / 3, TURNS).boxed().toList());
        Collections.shuffle(turns, random);
        List<Integer> pack = turns.subList(0, 2).stream().sorted().toList();
        List<Integer> end = turns.subList(2, 4).stream().sorted().toList();
        List<Step> steps = new ArrayList<>(List.of(
                Step.companyWide(turns.get(4), Act.RENAME, Party.NOBODY),
                Step.companyWide(pack.getFirst(), Act.PACK_OFF, Party.NOBODY),
                // only early on is the stock of all stories likely to be free to go on
                Step.companyWide(seed % 5 == 0 ? EARLY_TURN : end.getFirst(), Act.END, Party.SHOP),
                Step.companyWide(end.getLast(), Act.END, pick(List.of(Party.BRAND, Party.NOBODY), random))));
        if (random.nextBoolean()) {
            steps.add(Step.companyWide(pack.getLast(), Act.PACK_ON, Party.NOBODY));
        }
        // a recall of the product would hide most other stops, so it is short
        steps.add(Step.companyWide(turns.get(5), Act.RECALL_PRODUCT, Party.NOBODY));
        if (random.nextInt(8) > 0) {
            steps.add(Step.companyWide(Math.min(turns.get(5) + 2, TURNS), Act.LIFT_PRODUCT, Party.NOBODY));
        }
        steps.sort(Comparator.comparingInt(Step::turn));
        return steps;
    }

    /** In each turn the company-wide steps come first, and then one of its own. */
    private static Story invented(List<Step> calendar, RandomGenerator random) {
        Books books = new Books();
        List<Step> steps = new ArrayList<>();
        for (int turn = 1; turn <= TURNS; turn++) {
            for (Step step : new Story(calendar).inTurn(turn)) {
                steps.add(step);
                // the stock can go to the shop only if that of all stories can, which is rare
                if (step.to() != Party.SHOP) {
                    books.enter(step);
                }
            }
            Step own = possibleStep(books, turn, random);
            steps.add(own);
            enterIfAllowed(books, own);
        }
        return new Story(steps);
    }

    private static void enterIfAllowed(Books books, Step step) {
        if (books.allows(step)) {
            books.enter(step);
        }
    }

    private static Step possibleStep(Books books, int turn, RandomGenerator random) {
        List<Act> weighted = Stream.of(Act.values())
                .flatMap(act -> Collections.nCopies(act.weight, act).stream())
                .toList();
        return Stream.generate(() -> pick(weighted, random))
                .map(act -> Stream.generate(() -> anyStep(turn, act, random))
                        .limit(TRIES_PER_ACT)
                        .filter(new PossibleSteps(books)::include)
                        .findFirst())
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow();
    }

    private static Step anyStep(int turn, Act act, RandomGenerator random) {
        List<Step.Name> goods = switch (act) {
            case BUILD -> oneOfEach(random, Kind.MOTOR, Kind.SHAFT, Kind.GEAR);
            case REPAIR -> oneOfEach(random, Kind.MOTOR, Kind.GEAR);
            default -> some(pick(List.of(Kind.values()), random), random);
        };
        return new Step(
                turn,
                act,
                pick(act.doors(), random),
                act.sentence.contains("{goods}") ? goods : List.of(),
                pick(NUMBERS, random),
                pick(ADDRESSEES, random),
                random.nextBoolean(),
                pick(TEST_AGES_MINUTES, random));
    }

    private static List<Step.Name> oneOfEach(RandomGenerator random, Kind... kinds) {
        return Stream.of(kinds)
                .map(kind -> new Step.Name(kind, random.nextInt(kind.itemsPerStory)))
                .toList();
    }

    private static List<Step.Name> some(Kind kind, RandomGenerator random) {
        int bits = random.nextInt(1, 1 << kind.itemsPerStory);
        return IntStream.range(0, kind.itemsPerStory)
                .filter(index -> (bits >> index & 1) == 1)
                .mapToObj(index -> new Step.Name(kind, index))
                .toList();
    }

    private static <T> T pick(List<T> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }

    List<Step> inTurn(int turn) {
        return steps.stream().filter(step -> step.turn() == turn).toList();
    }

    List<Step> calendar() {
        return steps.stream().filter(step -> step.act().isCompanyWide()).toList();
    }

    /** Also without the steps that are no longer possible then. */
    Story without(List<Step> unwanted) {
        List<Step> kept = new ArrayList<>();
        new Story(steps.stream().filter(step -> !unwanted.contains(step)).toList())
                .replay((books, step) -> kept.add(step));
        return new Story(kept);
    }

    /** Shows each possible step to the reader, with the books as they are before it. */
    void replay(BiConsumer<Books, Step> reader) {
        Books books = new Books();
        for (Step step : steps) {
            if (new PossibleSteps(books).include(step)) {
                reader.accept(books, step);
                enterIfAllowed(books, step);
            }
        }
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        replay((books, step) -> text.append("  turn %d: %s%s%s%n"
                .formatted(
                        step.turn(),
                        sentence(books, step),
                        step.act().doors().size() > 1 ? ", by " + step.door() : "",
                        books.allows(step) ? "" : " (must be refused)")));
        return text.toString();
    }

    private static String sentence(Books books, Step step) {
        Optional<ModelItem> first = books.goods(step).stream().findFirst();
        return step.act()
                .sentence
                .replace("{goods}", step.goods().stream().map(String::valueOf).collect(Collectors.joining(", ")))
                .replace("{number}", step.number())
                .replace("{minutes}", String.valueOf(step.minutesAgo()))
                .replace("{result}", step.passed() ? "passed" : "failed")
                .replace("{to}", name(step.to()))
                .replace("{holder}", first.map(item -> name(item.holder)).orElse(""))
                .replace("{addressee}", first.map(item -> name(item.addressee)).orElse(""));
    }

    private static String name(Party party) {
        return (party == Party.NOBODY ? "" : "the ") + party.name().toLowerCase(Locale.ROOT);
    }
}
