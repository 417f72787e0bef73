/** The interface between the platform and industry packs: attributes, checks, texts and a panel; knows no container, database or page.
 *
 * <p>industry pack → <b>spi</b> ← platform
 *
 * <h2>Declare a passport in a pack</h2>
 *
 * <p>Return a {@code PassportType} from {@code IndustryPack.passport()}; see {@code BatteryPassport} for an example.
 * It groups fields into chapters, and gives each field its access group, its JSON path and the categories that require
 * it. Rules can read the public values of final versions from {@code ItemContext.passport()}. A {@code Proportion}
 * keeps a number within multiples of the product of others. To add a JSON format, list it in {@code forms} and return
 * up to 5,000 values from {@code passportDocument}.
 *
 * <p>A pack needs its texts in one language. {@code languages()} names those that it has besides English and Chinese.
 * The browser's language or {@code ?lang=} selects one. {@code labelVintage} names the vintage that an electronic
 * label is for, so that earlier goods keep their label.
 *
 * <p>{@code checkStep} and {@code verdictReasons} can also take the {@code Circumstances}: whether a gate or the final
 * check asks, the markets of a sale or shipment, and the kinds of files that the brand holds for the item. In tests,
 * {@code FakePlatform} has {@code checkAtGate}, {@code finalCheck}, {@code markets} and {@code file} for them.
 *
 * <h2>The panel</h2>
 *
 * <p>A panel is how edition 1 packs add content to the consumer's page; new packs should return sections instead. It
 * consists of a facelet and a style sheet under {@code META-INF/resources/packs/<id>/}. The facelet receives
 * {@code attributes} (the product's filled-in values, formatted) and {@code msg} (the pack's texts).
 *
 * <p>A panel must be plain HTML, because the content security policy blocks its forms, scripts and style attributes.
 * It is omitted if the product has none of the pack's attributes, or if rendering fails. The output is cached for each
 * set of values, so it cannot depend on the request.
 */
@NullMarked
package com.jitrace.spi;

import org.jspecify.annotations.NullMarked;
