@param com.jitrace.app.text.Texts text
@param com.jitrace.demo.DemoTour tour
@param com.jitrace.app.web.template.TemplateContext parts
<!DOCTYPE html>
<html lang="${text.language().tag()}">
<head>
<meta charset="utf-8" />
<title>${text.say("tour.title")}</title>
<link rel="icon" href="data:," />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta name="color-scheme" content="light dark" />
<link rel="stylesheet" href="/static/public.css" />
<link rel="stylesheet" href="/static/tour.css" />
<script type="module" src="/static/tour.js" nonce="${parts.nonce()}"></script>
</head>
<body class="tour">
<header class="top">
  <p class="brand">JiTrace</p>
  <nav aria-label="${text.say("page.language")}"><a href="?lang=${text.language().other().tag()}"
      lang="${text.language().other().tag()}">${text.language().other().ownName()}</a></nav>
</header>
<main>
  <h1>${text.say("tour.title")}</h1>
  <p>${text.say("tour.lead")}</p>
  @for(var why : tour.whyIncomplete().stream().toList())<p class="step">${text.say(why)}</p>@endfor
  <p id="failed" class="step" role="alert" hidden><a href="/console/">${text.say("tour.failed")}</a></p>
  <div class="stories">
    @for(var story : tour.stories(text.language()))@template.story(text, story)@endfor
  </div>
  <details>
    <summary data-testid="examples">${text.say("tour.examples")}</summary>
    <div class="stories">
      @for(var story : tour.examples(text.language()))@template.story(text, story)@endfor
    </div>
  </details>
  <details>
    <summary>${text.say("tour.states")}</summary>
    <p>${text.say("tour.states.how")}</p>
    <div class="samples">
      @for(var sample : tour.samples())
        <a class="card" href="${sample.page()}"><img src="${sample.picture()}" alt="" />${text.say("tour.state." + sample.state())}</a>
      @endfor
    </div>
  </details>
  <details>
    <summary data-testid="roles">${text.say("tour.roles")}</summary>
    <div class="doors">
      @for(var door : tour.doors())
        @template.door(door, text.say("tour.role." + door.role()))
      @endfor
    </div>
    <p><a href="/demo?json=1">${text.say("tour.json")}</a></p>
  </details>
  <details>
    <summary>${text.say("tour.audit")}</summary>
    <p>${text.say("tour.audit.how")}</p>
    <p class="commands" data-testid="audit-commands"><code>${tour.auditCommands()}</code></p>
  </details>
</main>
</body>
</html>
