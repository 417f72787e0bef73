package com.jitrace.app.organisation.site;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Countries;
import com.jitrace.app.geo.UnresolvedPlaceInput;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A site as it was typed.
 *
 * @param kind a word for it; "" is a shop
 * @param partner the name or party of the brand's partner that runs it; "" for an own site
 */
public record SiteForm(
        String name, String kind, String region, String city, String gln, String link, String partner, String country) {

    private static final int NAME_CHARACTERS_MAX = 120;
    private static final int CITY_CHARACTERS_MAX = 80;
    private static final Pattern LINK = Pattern.compile("(https://[^\\s\"<>]{3,292})?");
    private static final Map<Site.Kind, Pattern> KINDS = Map.of(
            Site.Kind.WAREHOUSE, Pattern.compile("warehouse|factory|lager|werk|entrepot|usine|almacen|fabrica|仓库|工厂"),
            Site.Kind.SHOP, Pattern.compile("|shop|store|laden|filiale|magasin|boutique|tienda|门店|商店|店铺"),
            Site.Kind.ONLINE_SHOP,
                    Pattern.compile("online(shop|store)?|webshop|boutiqueenligne|tiendaonline|网店|线上店|电商"));

    public SiteForm {
        name = oneLine(name);
        city = oneLine(city);
        region = region.strip();
        // as a number in a spreadsheet; one that has lost digits stays too short
        gln = SpellingNormaliser.plain(gln).replaceAll("[.,]0{1,2}$|[' ]|[.,](?=[0-9]{3}\\b)", "");
        link = link.strip();
        partner = partner.strip();
    }

    public SiteForm(String name, String kind, String region, String city, String gln, String link, String partner) {
        this(name, kind, region, city, gln, link, partner, "");
    }

    /** With the name and place of a site where this form has none. */
    SiteForm completedBy(Site site) {
        boolean samePlace = region.isEmpty() && (city.isEmpty() || city.equals(site.city()));
        return new SiteForm(
                name.isEmpty() ? site.name() : name,
                kind,
                samePlace ? AreaHierarchy.onChain(site.region()) : region,
                city,
                gln,
                link,
                partner,
                country);
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\p{Cc}+", " ").strip();
    }

    UnresolvedPlaceInput place() {
        // an online shop serves a country, so its "CA" is no state
        boolean wholeCountry = country.isBlank()
                && city.isEmpty()
                && Countries.known(region)
                && knownKind().equals(Optional.of(Site.Kind.ONLINE_SHOP));
        return wholeCountry
                ? new UnresolvedPlaceInput("", "", region)
                : new UnresolvedPlaceInput(region, city, country);
    }

    Optional<Site.Kind> knownKind() {
        return Stream.of(Site.Kind.values())
                .filter(one -> Objects.requireNonNull(KINDS.get(one))
                        .matcher(SpellingNormaliser.fold(kind))
                        .matches())
                .findFirst();
    }

    /** What is wrong with it, apart from its region and its partner. */
    List<FieldFault> faults() {
        List<FieldFault> faults = new ArrayList<>();
        if (name.isEmpty() || name.length() > NAME_CHARACTERS_MAX) {
            faults.add(FieldFault.of("name", "sites.name-bad", NAME_CHARACTERS_MAX));
        }
        if (knownKind().isEmpty()) {
            faults.add(FieldFault.of("kind", "sites.kind-bad", kind));
        }
        if (city.length() > CITY_CHARACTERS_MAX) {
            faults.add(FieldFault.of("city", "sites.city-long", CITY_CHARACTERS_MAX));
        }
        if (!gln.isEmpty() && !isGln()) {
            faults.add(FieldFault.of("gln", "sites.gln-bad", gln));
        }
        if (!LINK.matcher(link).matches()) {
            faults.add(FieldFault.of("link", "sites.link-bad"));
        }
        return faults;
    }

    /** 13 digits, the last one being the check digit (GS1 General Specifications, 7.9). */
    private boolean isGln() {
        return gln.matches("[0-9]{13}")
                && IntStream.range(0, gln.length())
                                        .map(at -> (gln.charAt(at) - '0') * (at % 2 == 0 ? 1 : 3))
                                        .sum()
                                % 10
                        == 0;
    }
}
