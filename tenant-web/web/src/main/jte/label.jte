@import com.jitrace.app.goods.context.ElectronicLabelAddress.Selector
@param com.jitrace.app.goods.context.ElectronicLabelFinder.Editions editions
@param com.jitrace.app.text.Texts text
!{var label = editions.meant().orElse(editions.all().getFirst());}
!{var tag = label.sections().getFirst().language();}
<!DOCTYPE html>
<html lang="${text.language().tag()}" dir="${text.language().direction()}">
<head>
<meta charset="utf-8" />
<title>${label.product()}</title>
<link rel="icon" href="data:," />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta name="color-scheme" content="light dark" />
<link rel="stylesheet" href="/static/public.css" />
<link rel="stylesheet" href="/static/sections.css" />
</head>
<body>
<main class="page">
  @if(editions.meant().isPresent())
    <h1 dir="auto">${label.product()}</h1>
    @if(label.address().by() == Selector.VINTAGE || editions.all().size() > 1)<p class="look">${label.name(text)}</p>@endif
    @for(var section : label.sections())
      @template.section(section)
    @endfor
  @else
    <h1>${text.say("packs.electronic-label")}</h1>
    @if(editions.asked().by() != Selector.PRODUCT)<p class="step">${text.say("e-label.unknown")}</p>@endif
  @endif
  @if(editions.meant().isEmpty() || editions.all().size() > 1)
    <section class="card" data-testid="editions">
      <h2>${text.say("e-label.choose")}</h2>
      <p>${text.say("e-label.differ")}</p>
      <ul class="links">
        @for(var one : editions.all())
          <li><a href="${one.address().pathIn(tag)}">${one.name(text)} · <bdi>${one.product()}</bdi></a></li>
        @endfor
      </ul>
      <form method="get">
        <label for="lot">${text.say("e-label.lot")}</label>
        <input id="lot" name="lot" type="text" dir="ltr" required="required" maxlength="40" autocomplete="off" />
        <input type="hidden" name="lang" value="${tag}" />
        <button>${text.say("passport.show")}</button>
      </form>
    </section>
  @endif
  <nav class="choice aside">
    @for(var language : label.languages())
      <a href="${editions.asked().pathIn(language.toLanguageTag())}"
          lang="${language.toLanguageTag()}">${language.getDisplayLanguage(language)}</a>
    @endfor
  </nav>
</main>
</body>
</html>
