@param com.jitrace.app.text.Texts text
@param com.jitrace.demo.DemoTour.Story story
<section class="card" id="${story.id()}" data-testid="story-${story.id()}">
  <h2>${text.say("tour." + story.id())}</h2>
  <ol class="numbered">
    @for(var step : story.steps())
      <li data-testid="${step.id()}">
        <p>${text.say("tour." + step.id())}</p>
        @if(!step.codes().isEmpty())<p><code>${step.codes()}</code></p>@endif
        @for(var door : step.door().stream().toList())
          @template.door(door, text.say("tour.as", text.say("tour.role." + door.role())))
        @else
          <a href="${step.pageIn(text.language())}">${text.say("tour.as-consumer")}</a>
        @endfor
      </li>
    @endfor
  </ol>
</section>
