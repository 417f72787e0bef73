@import com.jitrace.app.text.MinuteFormat
@param com.jitrace.app.text.Texts text
@param com.jitrace.app.web.publicpage.trust.ChainTrustPage page
@param com.jitrace.app.web.template.LegalLinks legal
@param com.jitrace.app.web.template.TemplateContext parts
!{var network = page.network();}
<!DOCTYPE html>
<html lang="${text.language().tag()}">
<head>
  <meta charset="utf-8" />
  <title>${text.say("trust.title")} · JiTrace</title>
  <link rel="icon" href="data:," />
  <meta name="viewport" content="width=device-width, initial-scale=1" />
  <meta name="color-scheme" content="light dark" />
  <link rel="stylesheet" href="/static/public.css" />
</head>
<body>
<header class="top">
  <p class="brand">JiTrace</p>
  <nav aria-label="${text.say("page.language")}"><a href="?lang=${text.language().other().tag()}"
      lang="${text.language().other().tag()}" data-testid="language">${text.language().other().ownName()}</a></nav>
</header>
<main>
  <section class="card">
    <h1>${text.say("trust.title")}</h1>
    <p>${text.say("trust.lead")}</p>
    <dl><div><dt>${text.say("check.genesis")}</dt><dd><code data-testid="genesis">${network.chainId()}</code></dd></div></dl>
    <p>${text.say("trust.compare")} <code>/.well-known/jitrace-chain.txt</code></p>
  </section>
  <section class="card" data-testid="validators">
    <h2>${text.say("legal.validators")}</h2>
    <p>${text.say(network.validators().size() == 1 ? "trust.alone" : "trust.quorum", network.quorum(), network.validators().size())}</p>
    <ul>
      @for(var one : network.validators())
        <li><code>${one.name()}+${one.keyHash()}</code> · ${text.say(one.heard() ? "trust.heard" : "trust.silent")}</li>
      @endfor
    </ul>
    @for(var runners : page.runners().stream().toList())
      <p class="soft">${text.say("trust.runners")}</p>
      @if(runners.isLink())
        <p><a href="${runners.content()}">${runners.content()}</a></p>
      @else
        @for(var passage : runners.passages())
          <p lang="${runners.language().tag()}">@for(var line : passage.lines())${line}<br />@endfor</p>
        @endfor
      @endif
    @else
      <p><strong>${text.say("trust.no-runners")}</strong></p>
    @endfor
    <p>${text.say("trust.brand-keys")}</p>
  </section>
  <section class="card" data-testid="blocks">
    <h2>${text.say("trust.blocks")}</h2>
    <ul>
      @for(var block : page.blocks())
        <li>${text.say("trust.block", block.height(), MinuteFormat.of(block.time()), block.size())}<br /><code>${block.root()}</code></li>
      @endfor
    </ul>
    @for(var evidence : network.evidence())
      <details>
        <summary>${text.say("trust.evidence", evidence.validator(), evidence.size())}</summary>
        <p><code>${evidence.first()}</code></p>
        <p><code>${evidence.second()}</code></p>
      </details>
    @else
      <p>${text.say("trust.no-evidence")}</p>
    @endfor
  </section>
  <section class="card" id="licences" data-testid="licences">
    <h2>${text.say("trust.licences")}</h2>
    @for(var licences : page.licences().stream().toList())
      <ul>
        @for(var brand : licences.brands())
          <li><strong>${brand.name()}</strong> ${brand.domain()}<br />
            ${text.say("trust.licence", brand.issued(), brand.granted(), MinuteFormat.of(brand.until()))}<br />
            @if(brand.ownKey().pub().isPresent())
              ${text.say("trust.own-key")} <code>${brand.ownKey().pub().get()}</code>
            @else
              ${text.say("trust.no-own-key")}
            @endif
            @if(brand.ownKey().lapses().isPresent())
              <br /><strong>${text.say("trust.key-lapses", MinuteFormat.of(brand.ownKey().lapses().get()))}</strong>
            @endif
            @if(brand.ownKey().lapsed().isPresent())
              <br />${text.say("trust.key-lapsed", MinuteFormat.of(brand.ownKey().lapsed().get()))}
            @endif
          </li>
        @endfor
      </ul>
      @if(licences.hasMore())
        <p><a href="?lang=${text.language().tag()}&amp;page=${page.number() + 1}#licences">${text.say("trust.more")}</a></p>
      @endif
      <p class="soft">${text.say("trust.licences.limit")}</p>
    @else
      <p>${text.say("trust.closed")}</p>
    @endfor
  </section>
  <section class="card">
    <h2>${text.say("trust.check")}</h2>
    <p>${text.say("trust.check.item")} <a href="/trust/jitrace-checker.mjs" download="jitrace-checker.mjs">jitrace-checker.mjs</a></p>
    <p class="step"><code>node jitrace-checker.mjs ${text.say("trust.arguments.item")}</code></p>
    <dl><div><dt>SHA-256</dt><dd><code data-testid="checker-hash">${page.checkerHash()}</code></dd></div></dl>
    !{boolean closed = page.licences().isEmpty();}
    <p>${text.say(closed ? "trust.check.since" : "trust.check.chain")} <a href="/trust/jitrace-checker.jar" download="jitrace-checker.jar">jitrace-checker.jar</a></p>
    <p class="step"><code>java -jar jitrace-checker.jar ${text.say(closed ? "trust.arguments.since" : "trust.arguments.chain")}</code></p>
    <dl><div><dt>SHA-256</dt><dd><code data-testid="java-checker-hash">${page.javaCheckerHash()}</code></dd></div></dl>
    <p>${text.say(closed ? "trust.checkpoint" : "trust.mirror")} <a href="/chain/checkpoint">/chain/checkpoint</a></p>
    <p>${text.say("trust.report")}</p>
  </section>
</main>
@template.footer(text, legal, parts)
</body>
</html>
